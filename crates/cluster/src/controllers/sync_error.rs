//! The errors of a sync.

use rollscope_api::errors::ApiError;
use std::fmt;

#[derive(Clone, Debug, PartialEq)]
pub enum SyncError {
    /// The API server returned an error.
    Api(ApiError),
    /// The simulation made the controller crash between two writes.
    Crashed,
    Other(String),
}

impl SyncError {
    pub fn is_conflict(&self) -> bool {
        matches!(self, SyncError::Api(error) if error.is_conflict())
    }
}

impl From<ApiError> for SyncError {
    fn from(error: ApiError) -> SyncError {
        SyncError::Api(error)
    }
}

impl fmt::Display for SyncError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SyncError::Api(error) => f.write_str(&error.message),
            SyncError::Crashed => f.write_str("the controller crashed"),
            SyncError::Other(text) => f.write_str(text),
        }
    }
}
